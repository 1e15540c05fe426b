// Makes docs/example-drill/record.jsonl again, in 6 minutes: tests/drill/run PROGRAM FOLDER --update
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { clustersim, HERE, PERFORM, prepare, start } from './laboratory.mjs';

const folder = prepare({ until: '1h' }, ['--target', 'Log in=5m']);
clustersim(folder, 'init', 'suite', '.', '--design', 'design.json');
copyFileSync(join(folder, 'node-restart.json'), join(folder, 'test.json'));
clustersim(folder, 'drill', 'test.json', '--set', 'until=16m');
const remark = 'This record is constructed: a stand-in played a simulated cluster with a slow start.';
const { ended } = await start(folder, {
    options: `${PERFORM} -Interval 2 -Remark '${remark}'`,
    sets: ['XProtect.Components[0].StartTime=200s'],
});
const { status, output } = await ended;
console.log(output);
if (status === 0) {
    copyFileSync(join(folder, 'record.jsonl'), join(HERE, '../../docs/example-drill/record.jsonl'));
}
process.exit(status);
