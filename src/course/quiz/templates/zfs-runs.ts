/** Quiz question templates whose terminal output or correct answer comes from a simulated ZFS pool. */
import { template } from '../template.ts';
import { begin, read } from './play.ts';

/**
 * Starts a simulation and runs the commands on PMX1. Returns a function that runs further commands and gives their
 * transcript.
 */
function setUpPool(commands: readonly string[], release: '8.4' | '9.2' = '9.2') {
  const onNode = (line: string) => (line.startsWith('@') ? line : `PMX1# ${line}`);
  const { play } = begin({ cluster: 'pair', release, setup: commands.map(onNode) });
  return (...lines: readonly string[]) => play(...lines.map(onNode));
}

const write = (path: string, mib: number) => [
  `dd if=/dev/urandom of=${path} bs=1M count=${mib}`,
  'zpool sync tank',
];
const corrupt = (disk: string) => `@ fault corrupt-disk PMX1 ${disk} 20 400`;

export const zfsRunTemplates = {
  'scrub-repaired': template(3, (pick) => {
    const [one, other] = pick([
      ['sda', 'sdb'],
      ['sdd', 'sdc'],
      ['sde', 'sdf'],
    ] as const);
    const create = `zpool create tank mirror ${[one, other].sort().join(' ')}`;
    const run = setUpPool([
      create,
      ...write('/tank/data', pick([48, 64, 80])),
      corrupt(one),
      'zpool scrub -w tank',
    ]);
    const output = run('zpool status tank');
    read(output, /No known data errors/);
    return {
      output,
      bad: read(output, /(sd.) +ONLINE +0 +0 +[1-9]/),
      good: read(output, /(sd.) +ONLINE +0 +0 +0/),
    };
  }),
  'scrub-permanent': template(2, (pick) => {
    const file = `/tank/${pick(['mail.db', 'archive.tar'])}`;
    const run = setUpPool([
      'zpool create tank mirror sda sdb',
      ...write(file, 64),
      corrupt('sda'),
      corrupt('sdb'),
      'zpool scrub -w tank',
    ]);
    const output = run('zpool status -v tank');
    return { output, file: read(output, /Permanent errors.*?(\/tank\/\S+)/s) };
  }),
  'degraded-mirrors': template(3, (pick) => {
    const [failed, partner] = pick([
      ['sdb', 'sda'],
      ['sdc', 'sdd'],
      ['sdf', 'sde'],
    ] as const);
    const run = setUpPool(['zpool create tank mirror sda sdb mirror sdc sdd mirror sde sdf']);
    run(`@ fault pull-disk PMX1 ${failed}`, '@ advance 30s');
    const output = run('zpool status tank | grep -A12 "^config"');
    run(`@ fault pull-disk PMX1 ${partner}`, '@ advance 30s');
    read(run('zpool list -H -o health tank'), /SUSPENDED|UNAVAIL/);
    return { output, partner };
  }),
  'snapshot-holds-space': template(2, (pick) => {
    const name = `tank/${pick(['logs', 'exports'])}`;
    const run = setUpPool([
      'zpool create tank mirror sda sdb',
      `zfs create ${name}`,
      ...write(`/${name}/old`, pick([600, 900])),
      `zfs snapshot ${name}@monday`,
      `rm /${name}/old`,
      ...write(`/${name}/new`, 40),
    ]);
    const output = run(`zfs list -o space ${name}`);
    return { output, name, held: read(output, /^tank\S+ +\S+ +\S+ +(\d+M)/m) };
  }),
  'wrong-add': template(2, (pick) => {
    const disk = pick(['sde', 'sdf']);
    const run = setUpPool(['zpool create tank raidz2 sda sdb sdc sdd', `zpool add -f tank ${disk}`]);
    const output = run('zpool status tank | grep -A9 "^config"');
    read(run(`zpool remove tank ${disk}`), /cannot remove/);
    return { disk, output };
  }),
  'remove-refused': template(3, (pick) => {
    const [vdevs, target] = pick([
      ['raidz1 sda sdb sdc mirror sdd sde', 'mirror-1'],
      ['mirror sda sdb mirror sdc sdd', 'sdc'],
      ['mirror sda sdb', 'mirror-0'],
    ] as const);
    const output = setUpPool([`zpool create -f tank ${vdevs}`])(`zpool remove tank ${target}`);
    const says = (words: string) => output.includes(words);
    return {
      output,
      vdevs,
      isRaidz: says('not be raidz'),
      isDisk: says('not supported'),
      isLast: says('out of space'),
    };
  }),
  'attach-too-old': template(2, (pick) => {
    const level = pick([1, 2]);
    const run = setUpPool([`zpool create tank raidz${level} sda sdb sdc sdd`], '8.4');
    const output = run('zfs version', `zpool attach tank raidz${level}-0 sde`);
    read(output, /zfs-2\.2.*cannot attach/s);
    return { output };
  }),
};
