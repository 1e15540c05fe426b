// Builds the page as one file without requests: scripts, styles and the program are part of it.
// CLUSTERSIM_PROGRAM is the folder of clustersim.js, clustersim.wasm and notices.txt.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { env } from 'node:process';
import { gzipSync } from 'node:zlib';
import { defineConfig } from 'vite';

const folder = env.CLUSTERSIM_PROGRAM ?? '../build/page/program';
const html = 'clustersim.html';

// The worker imports 'clustersim-program': what Emscripten wrote to start the WebAssembly module.
function program() {
    const read = () => readFileSync(join(folder, 'clustersim.js'), 'utf8');
    return {
        name: 'program',
        resolveId: (id) => (id === 'clustersim-program' ? '\0program' : null),
        load: (id) => (id === '\0program' ? `${read()}\nexport default clustersim;` : null),
    };
}

// The module itself is text in the page, which the browser doesn't run.
function wasm() {
    return {
        name: 'wasm',
        transformIndexHtml: () => [
            {
                tag: 'script',
                attrs: { type: 'text/plain', id: 'program' },
                children: gzipSync(readFileSync(join(folder, 'clustersim.wasm')), {
                    level: 9,
                }).toString('base64'),
                injectTo: 'body',
            },
        ],
    };
}

// The licence notices of the libraries in the page, from tools/notices.
function notices() {
    return {
        name: 'notices',
        transformIndexHtml: () => [
            {
                tag: 'script',
                attrs: { type: 'text/plain', id: 'notices' },
                children: readFileSync(join(folder, 'notices.txt'), 'utf8'),
                injectTo: 'body',
            },
        ],
    };
}

const hash = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

function policy(script) {
    const rules = [
        "default-src 'none'",
        `script-src ${hash(script)} 'wasm-unsafe-eval'`,
        "style-src 'unsafe-inline'", // a report that is printed from a frame has its own styles
        'worker-src blob:',
        'img-src data:',
        "base-uri 'none'",
        "form-action 'none'",
    ];
    return `<meta http-equiv="Content-Security-Policy" content="${rules.join('; ')}" />`;
}

function singleFile() {
    return {
        name: 'single-file',
        enforce: 'post',
        generateBundle(_, bundle) {
            const take = (ending) => {
                const name = Object.keys(bundle).find((one) => one.endsWith(ending));
                const file = bundle[name];
                delete bundle[name];
                return file.code ?? file.source;
            };
            const script = take('.js').trim().replaceAll('</script', '<\\/script');
            const style = take('.css').trim();
            bundle[html].source = bundle[html].source
                .replace(/\s*<section id="source">.*?<\/section>/s, '')
                .replace(/(<script type="module").*?>/, (_, start) => `${start}>${script}`)
                .replace(/<link rel="stylesheet".*?>/, () => `<style>${style}</style>`)
                .replace('<meta charset="utf-8" />', (charset) => charset + policy(script));
        },
    };
}

export default defineConfig({
    plugins: [program(), notices(), wasm(), singleFile()],
    worker: {
        format: 'iife',
        plugins: () => [program()],
        // Emscripten's script uses these modules and CommonJS only under Node.js.
        rolldownOptions: {
            external: ['crypto', 'fs', 'path'],
            checks: { commonJsVariableInEsm: false },
        },
    },
    build: {
        target: 'es2022',
        emptyOutDir: false,
        modulePreload: false,
        cssCodeSplit: false,
        assetsInlineLimit: Number.MAX_SAFE_INTEGER,
        rolldownOptions: { input: html },
    },
});
