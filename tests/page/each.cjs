// node tests/page/each.cjs PROGRAM.js ARGUMENT... <SCENARIOS: runs the program that was compiled for the
// browser once for each scenario of a JSON list, which it finds in scenario.json. Prints the list of the
// outputs. As in the page, the program is compiled once, and each run has a new instance.
const fs = require('fs');
const path = require('path');

const [program, ...args] = process.argv.slice(2);
const start = require(path.resolve(program));
const compiled = new WebAssembly.Module(fs.readFileSync(program.replace(/\.js$/, '.wasm')));

async function outputOf(scenario) {
    let out = '';
    const { FS, callMain } = await start({
        print: (line) => { out += line + '\n'; },
        printErr: (line) => process.stderr.write(line + '\n'),
        instantiateWasm: (imports, done) => {
            const instance = new WebAssembly.Instance(compiled, imports);
            done(instance);
            return instance.exports;
        },
    });
    FS.writeFile('scenario.json', JSON.stringify(scenario));
    callMain([...args]);
    // Emscripten's listeners would keep the memory of every instance.
    process.removeAllListeners('uncaughtException').removeAllListeners('unhandledRejection');
    return out;
}

async function main() {
    const outputs = [];
    for (const scenario of JSON.parse(fs.readFileSync(0, 'utf8'))) {
        outputs.push(await outputOf(scenario));
    }
    process.stdout.write(JSON.stringify(outputs));
    process.exitCode = 0; // not that of the last run, which may have missed a target
}

main();
