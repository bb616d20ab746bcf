/** The scan recognises dangerous instructions in prose, and accepts them only where a script does the same. */
import { describe, expect, it } from 'vitest';
import { actionsIn, playsAction } from '#tools/content/dangerous-actions.ts';
import { parsePage, readPage } from '#tools/content/lesson-page.ts';
import { inPage } from './places.ts';
import { nameOf, unlisted } from './played.ts';

const actionsOf = (text) => actionsIn(text).map(({ action }) => action);

describe.each([
  [
    'shut down a node',
    'Before you open the case, shut the second server down.',
    'In that case power off PMX2.',
    'For the swap, you will need to shut down the host.',
    'Switch both nodes off for the night.',
    'You have to **shut down** the guests, and then the node.',
    'Pull the plug on it.',
    'Select the node and click “Shutdown”.',
    'Fahren Sie den zweiten Server vor dem Umbau herunter.',
    'Schalten Sie danach beide Nodes aus, auch den neuen.',
    'Dafür müssen Sie den Node herunterfahren.',
    'Ziehen Sie beide Stromkabel.',
    'Klicken Sie beim Node auf „Herunterfahren“.',
  ],
  ['shut something down', 'If it still hangs, power it down.', 'Hängt er noch, fahren Sie ihn herunter.'],
  [
    'reboot a node',
    'Afterwards, restart the host.',
    'If nothing helps, you can simply reset the server.',
    'Choose Node → Reboot.',
    'Starten Sie den Knoten anschließend neu.',
    'Sie sollten den Rechner danach neu starten.',
  ],
  ['restart something', 'Install the kernel and reboot.', 'Installieren Sie den Kernel und starten Sie neu.'],
  ['restart a service', 'Restart Corosync on each node.', 'Starten Sie auf jedem Node den Dienst neu.'],
  ['stop a guest', 'If it does not react, click “Stop”.', 'Reagiert er nicht, klicken Sie auf „Stopp“.'],
  ['pull a cable', 'Unplug the second link.', 'Ziehen Sie das Netzwerkkabel.', 'Trennen Sie ihn vom Netz.'],
  [
    'pull a disk',
    'Carefully pull the failed drive.',
    'Take the old disk out.',
    'Ziehen Sie die defekte Platte heraus.',
    'Bauen Sie die alte SSD aus.',
  ],
  [
    'wipe a disk',
    'Wipe both SSDs.',
    'Use Disks → Wipe Disk.',
    'Löschen Sie sie mit „Disk formatieren“.',
    'Installieren Sie den Node neu.',
  ],
  [
    'delete data',
    'Then destroy the dataset.',
    'Remove the oldest backups.',
    'Roll the VM back.',
    'Choose More → Destroy.',
    'Löschen Sie nicht mehr benötigte Snapshots.',
    'Löschen Sie diesen Snapshot und keinen anderen.',
    'Entfernen Sie das Replikat.',
  ],
])('the instruction to %s', (action, ...sentences) => {
  it.each(sentences)('is found in: %s', (sentence) => {
    expect(actionsOf(sentence)).toEqual([action]);
  });
});

it.each([
  'Do not shut down or reboot the node.',
  'Never click “Reboot” here.',
  'Delete nothing yet.',
  'A reboot of the node takes two minutes, and HA would then restart its guests.',
  'Shut down the node’s guests.',
  'Restart the VM on the other node.',
  'Turn off maintenance mode, and remove the tick.',
  'Switch on every machine that is off.',
  'Fahren Sie den Node nicht herunter.',
  'Löschen Sie keine Disk.',
  'Klicken Sie nie auf „Neustart“.',
  'Fahren Sie auf jedem Node die Gäste herunter.',
  'Schalten Sie den Node ein und warten Sie den Start ab.',
  'Ziehen Sie den Regler nach links.',
])('no dangerous instruction is found in: %s', (sentence) => {
  expect(actionsOf(sentence)).toEqual([]);
});

it('a guest’s shutdown does not play that of its node', () => {
  const scripts = ['PMX1# qm shutdown 100', 'PMX1# poweroff', '@ fault power-off PMX1'];
  expect(scripts.map((script) => playsAction(script, 'shut down a node'))).toEqual([false, true, true]);
});

describe.each([
  ['en', 'Without hot-swap bays, shut the node down for the swap.'],
  ['de', 'Ohne Hot-Swap-Schächte fahren Sie den Node für den Tausch herunter.'],
])('a shutdown in a guide’s words (%s)', (lang, sentence) => {
  const missing = (slug, text) => unlisted(inPage(parsePage(lang, slug, text))).map(nameOf);
  const [GUIDE, PLAYED] = ['how-to/rejoin-node', '<Played step="shut-down" />'];

  it('passes in the step that plays it', () => {
    expect(missing(GUIDE, `### Swap\n\n${sentence}\n\n${PLAYED}`)).toEqual([]);
  });

  it.each([
    ['another step plays it', `### Swap\n\n${sentence}\n\n### Later\n\n${PLAYED}`],
    ['the step plays something else', `### Swap\n\n${sentence}\n\n<Played step="check" />`],
    [
      'only a Stop plays it',
      `### Swap\n\n${sentence}\n\n<Stop if="lost" answer="No">\n\n${PLAYED}\n\n</Stop>`,
    ],
    [
      'the step is not simulated',
      `### Swap\n\n${sentence}\n\n<NotSimulated>\n\n${PLAYED}\n\n</NotSimulated>`,
    ],
  ])('fails if %s', (_, text) => {
    expect(missing(GUIDE, text)).toEqual([`${GUIDE}#swap: shut down a node`]);
  });

  it('fails under the English anchor in either language', () => {
    const page = readPage(lang, 'how-to/unlock-guest');
    const changed = parsePage(lang, page.slug, `${page.source}\n${sentence}\n`);
    expect(unlisted(inPage(changed, readPage('en', page.slug))).map(nameOf)).toEqual([
      'how-to/unlock-guest#what-not-to-do: shut down a node',
    ]);
  });
});
