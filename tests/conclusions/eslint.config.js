export default [{
    files: ['**/*.mjs'],
    rules: {
        'curly': 'error',
        'eqeqeq': 'error',
        'max-len': ['error', { code: 110 }],
        'max-lines': ['error', 400],
        'max-lines-per-function': ['error', 60],
        'no-shadow': 'error',
        'no-tabs': 'error',
        'no-trailing-spaces': 'error',
        'no-warning-comments': 'error',
        'prefer-const': 'error',
    },
}];
