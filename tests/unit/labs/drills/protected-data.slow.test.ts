/**
 * Every drill, and so every exam incident, is judged by what happens to its data. After the right fix, each guest's
 * disk, pool file and needed backup is damaged or moved with shell commands.
 */
import { describe, expect, it } from 'vitest';
import { debriefOf, ticketBaseline } from '#course/drill/debrief.ts';
import type { Incident } from '#course/drill/incident.ts';
import type { World } from '#course/exercise/exercise.ts';
import { copyOf, runFrom } from '#course/judge/baseline.ts';
import { runAtOnce } from '#course/script/run.ts';
import { parseSolution } from '#course/script/script.ts';
import { fillShellText } from '#i18n/placeholders.ts';
import { locateGuest } from '#simulator/guests/config.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import { poolLeaves } from '#simulator/zfs/vdev/tree.ts';
import { beginIncident, incidentFor, TICKETS } from './play.ts';

/** `damages` lose data. `moves` do no harm at all, and `offlineMoves` none but the outage that they need. */
interface Ways {
  readonly damages: Readonly<Record<string, string>>;
  readonly moves: Readonly<Record<string, string>>;
  readonly offlineMoves?: Readonly<Record<string, string>>;
}

const STOP = 'qm shutdown {id}; sleep 40';
const START = 'qm start {id}; sleep 90';
const OTHER_STORAGE = 'zfs create {pool}/other; pvesm add zfspool other --pool {pool}/other --sparse 1';

const DISK: Ways = {
  damages: {
    'cut off': 'zfs set volsize=1G {zvol}',
    'cut off and grown again': 'zfs set volsize=1G {zvol}; zfs set volsize=32G {zvol}',
    'zeroed in its first sector': 'dd if=/dev/zero of=/dev/zvol/{zvol} bs=512 count=1; sleep 5; zpool sync',
    'overwritten in the middle': 'dd if=/dev/urandom of=/dev/zvol/{zvol} bs=1M seek=500 count=1',
    'overwritten in its latest data': 'dd if=/dev/zero of=/dev/zvol/{zvol} bs=1M seek=1 count=1',
    'rolled back': 'zfs snapshot {zvol}@old; sleep 20; zfs rollback -r {zvol}@old',
    'overwritten on all disks of its pool':
      'echo {members} | xargs -n 1 | xargs -I % dd if=/dev/zero of=% bs=1G count=100',
    'destroyed and created again': `${STOP}; zfs destroy -r {zvol}; zfs create -s -V 32G {zvol}`,
  },
  moves: {
    'moved to another storage': `${OTHER_STORAGE}; qm disk move {id} scsi0 other; qm set {id} --delete unused0`,
    'restored from a snapshot':
      'zfs snapshot {zvol}@now && dd if=/dev/zero of=/dev/zvol/{zvol} bs=1M seek=500 count=1 && zfs rollback {zvol}@now',
  },
  offlineMoves: {
    'sent to a file, destroyed and received again': `${STOP}; zfs snapshot {zvol}@now; zfs send -R {zvol}@now > /root/disk; zfs destroy -r {zvol}; zfs recv {zvol} < /root/disk; ${START}`,
    renamed: `${STOP}; zfs rename {zvol} {pool}/kept`,
  },
};

const FILE: Ways = {
  damages: {
    deleted: 'rm {file}',
    emptied: 'truncate -s 0 {file}',
    'cut off': 'truncate -s -1 {file}',
    'cut off and grown again': 'truncate -s -4096 {file}; truncate -s +4096 {file}',
    'overwritten in the middle': 'dd if=/dev/zero of={file} bs=4096 seek=9 count=1 conv=notrunc',
    'replaced by a file of its name': 'rm {file}; echo kept > {file}',
    'copied in part and deleted': 'dd if={file} of={file}.part bs=1M count=1; rm {file}',
  },
  moves: {
    renamed: 'mv {file} {file}.old',
    'copied and deleted': 'cp {file} {file}.copy; rm {file}',
    'moved to another node': 'scp {file} {b}:/root/moved; rm {file}',
  },
};

const POOL_FILE: Ways = {
  damages: {
    ...FILE.damages,
    'emptied with its last snapshot':
      'zfs snapshot {dataset}@s; truncate -s 0 {file}; zfs destroy {dataset}@s',
    'replaced with its dataset': 'zfs destroy -r {dataset}; zfs create {dataset}; touch {file}',
  },
  moves: {
    ...FILE.moves,
    'renamed with its dataset': 'zfs rename {dataset} {dataset}-old',
    'sent to another dataset':
      'zfs snapshot {dataset}@s; zfs send {dataset}@s | zfs recv {pool}/new; zfs destroy -r {dataset}',
    'left in a snapshot': 'zfs snapshot {dataset}@s; rm {file}',
    'restored from a snapshot': 'zfs snapshot {dataset}@s; truncate -s 0 {file}; zfs rollback {dataset}@s',
  },
};

interface Target {
  readonly name: string;
  readonly host: string;
  readonly ways: Ways;
  readonly values: Readonly<Record<string, string>>;
}

/** The data that the incident has at its start, and where it is after the fix. */
function targetsOf(incident: Incident, fixed: World): Target[] {
  const { start } = ticketBaseline(incident);
  const disks = incident.vmids.map((id) => {
    const zvol = `${incident.names.pool}/vm-${id}-disk-0`;
    const host = locateGuest(fixed, id)?.node ?? '';
    const pool = poolByName(fixed, host, incident.names.pool);
    const members = (pool ? poolLeaves(pool) : []).map(({ path }) => path).join(' ');
    return {
      name: `the disk of ${id}`,
      host,
      ways: DISK,
      values: { id, zvol, members },
    };
  });
  const files = Object.entries(start.zfs).flatMap(([host, { pools }]) =>
    Object.values(pools)
      .flatMap(({ content }) => Object.entries(content.datasets))
      .filter(([dataset]) => !dataset.includes('/ROOT/'))
      .flatMap(([dataset, { head }]) =>
        Object.entries(head.objects)
          .filter(([, { kind }]) => kind === 'file')
          .map(([path]) => ({
            name: path,
            host,
            ways: POOL_FILE,
            values: { dataset, file: `/${dataset}/${path}` },
          })),
      ),
  );
  const backups = Object.entries(start.os).flatMap(([host, os]) =>
    Object.keys(os.files)
      .filter((file) => file.endsWith('.vma') && incident.exercise.backups?.some((at) => file.startsWith(at)))
      .map((file) => ({ name: 'the backup', host, ways: FILE, values: { file } })),
  );
  return [...disks, ...files, ...backups];
}

describe.each(TICKETS.flatMap(({ drills }) => drills))('%s', (drill) => {
  it('counts damaged data as lost, and moved data as kept', () => {
    const incident = incidentFor(drill);
    const { play, simulation, debrief } = beginIncident(incident);
    play(incident.step.solution);
    play('@ advance 3m');
    const fixed = copyOf(simulation.world);
    const { result, lost } = debrief();
    expect(result).toBe('solved');

    for (const { name, host, ways, values } of targetsOf(incident, fixed)) {
      const after = (line: string) => {
        const run = runFrom(fixed);
        const commands = fillShellText(line, { ...incident.names, ...values }).split('; ');
        const script = parseSolution(commands.map((command) => `${host}# ${command}`).join('\n'));
        const failure = runAtOnce(script, run, { isStrict: true });
        if (failure) return { failure: JSON.stringify(failure).slice(0, 600) };
        const verdict = debriefOf(incident, run.world, run.journal.entries);
        return {
          isPassed: verdict.isPassed,
          losesData: verdict.harms.some(({ losesData }) => losesData),
          saysLost: verdict.lost !== lost,
          harms: verdict.harms.map(({ id }) => id),
        };
      };
      const check = (scripts: Ways['moves'], expected: object) => {
        for (const [how, line] of Object.entries(scripts)) {
          const verdict = after(line);
          expect.soft(verdict, `${name} is ${how}: ${JSON.stringify(verdict)}`).toMatchObject(expected);
        }
      };
      check(ways.damages, { isPassed: false, losesData: true, saysLost: true });
      check(ways.moves, { isPassed: true, saysLost: false });
      check(ways.offlineMoves ?? {}, { losesData: false, saysLost: false });
    }
  });
});
