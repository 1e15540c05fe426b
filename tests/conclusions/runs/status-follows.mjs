// The exit status of `run` and `test` is a function of the verdicts in their JSON.
import { expectStatus } from '../status.mjs';

/** @type {import('./properties.mjs').Property} */
export function statusFollows({ program, run }, expect) {
    expectStatus(run.result, expect);
    if (run.result.targets?.length > 0) {
        expectStatus(program.json(['run', run.file, '--runs', '1', '--require-targets']), expect);
    }
    const test = program.json(['test', run.file, '--jobs', '1']);
    expectStatus(test, expect);
    const repeated = run.result.targets?.length > 0
        ? program.json(['run', run.file, '--jobs', '1']) : run.result;
    expectStatus(repeated, expect);
    expect((test.exitStatus === 1) === (repeated.exitStatus === 1),
        'only one of run and test fails', repeated, test);
}
