/** Builds the dual node with the commands of the core lessons, leaves every other setting alone, and fails a node. */
import { describe, expect, it } from 'vitest';
import { parseScriptLine } from '#course/script/play.ts';
import { LANGUAGES } from '#i18n/language.ts';
import { startSimulation } from '#shell/simulation.ts';
import { answeredSpans } from '#simulator/guests/client-reach.ts';
import { findLesson } from '#site/course/course-map.ts';
import { elementsOf, lessonSlugs, literalsIn, readPage } from '#tools/content/lesson-page.ts';
import { openShell } from '../support/shell.ts';

/** The core also shows commands that only read, or that demonstrate a mistake. */
const BUILDS =
  /^\w+# (pvecm (create|add|qdevice)|zpool create .*tank|pvesm add|pvesr create|apt install|ha-manager (rules )?add)/;
const ANSWERS = { password: 'proxmox', 'yes/no': 'yes', '[Y/n]': 'y' };
const GIB = 2 ** 30;

function shortCourseCommands(lang) {
  const lines = lessonSlugs()
    .filter((slug) => findLesson(slug).lesson.core)
    .flatMap((slug) => elementsOf(readPage(lang, slug).tree))
    .flatMap(({ name, attributes: { on, line, lines = '' } }) => {
      if (name === 'Command') return `${on}# ${line}`;
      return name === 'Session' ? literalsIn(lines) : [];
    });
  return [...new Set(lines.filter((line) => BUILDS.test(line)))];
}

/** Types a command, answers its questions, and returns its output. It must succeed. */
function type(simulation, text) {
  const { host, text: line } = parseScriptLine(text);
  const shell = openShell(simulation);
  const answer = () =>
    Object.entries(ANSWERS).find(([to]) => shell.session(host).promptText.includes(to))?.[1];
  let output = shell.paste(host, line).text;
  for (let turn = 0; turn < 5 && answer(); turn++) output += shell.paste(host, answer()).text;
  expect(shell.session(host), `${text}\n${output}`).toMatchObject({ mode: 'prompt', lastExit: 0 });
  shell.advance(30_000);
  return output;
}

/** Creates the shop once its storage exists, with as much data as fills half of the pool. */
function build(commands) {
  const simulation = startSimulation('empty-pair');
  for (const command of commands) {
    type(simulation, command);
    if (!command.includes('pvesm add')) continue;
    const gib = Math.ceil(Number(type(simulation, 'PMX1# zfs list -Hpo available tank')) / 2 / GIB);
    type(simulation, `PMX1# qm create 100 --scsi0 vmdata:${gib} --net0 virtio,bridge=vmbr0`);
    type(simulation, `PMX1# dd if=/dev/urandom of=/dev/zvol/tank/vm-100-disk-0 bs=${gib}G count=1`);
    type(simulation, 'PMX1# qm start 100');
  }
  return openShell(simulation).play('@ advance 3h').simulation;
}

describe('the cluster of the core lessons', () => {
  const [commands, ...translated] = LANGUAGES.map(shortCourseCommands);

  it('is built with the same commands in each language', () => {
    for (const other of translated) expect(other).toEqual(commands);
  });

  it('has pools with an explicit sector size and stable disk names', () => {
    const pools = commands.filter((command) => command.includes('zpool create'));
    expect(pools).toHaveLength(2);
    for (const pool of pools)
      expect(pool).toMatch(/-o ashift=12 tank( mirror( \/dev\/disk\/by-id\/\S+){2})+$/);
  });

  it('replicates a disk that fills half of the pool, and fails over', () => {
    const simulation = build(commands);
    expect(type(simulation, 'PMX1# pvesr status')).toMatch(/^100-0 .* 0 +OK$/m);
    const [used, available] = type(simulation, 'PMX2# zfs list -Hpo used,available tank').split('\t');
    expect(Number(used)).toBeGreaterThanOrEqual(Number(available));
    const { world } = openShell(simulation).play('@ fault power-off PMX1\n@ advance 6m');
    expect(type(simulation, 'PMX2# ha-manager status')).toContain('vm:100 (PMX2, started)');
    expect(answeredSpans(world, '100').at(-1)).toEqual({ host: 'PMX2', sinceMs: expect.any(Number) });
  });

  it('would not replicate without thin provisioning', () => {
    const simulation = build(commands.map((command) => command.replace(' --sparse 1', '')));
    expect(type(simulation, 'PMX1# pvesr status')).toContain('out of space');
  });
});
