import { questionOf } from '#site/how-to/files.ts';
import { readPage } from '#site/how-to/read-page.ts';
import { setupOfGuide } from '#site/how-to/setup.ts';

const LINK = '[Go on](/en/how-to/other/)';
const stop = (condition: string) => `<Stop if="${condition}" answer="…" title="…">${LINK}</Stop>`;
const step = (id: string, about = '') =>
  `### ${id} {/* id: ${id}${about && `, about: ${about}`} */}\n\nText.`;
const branch = (condition: string, ...parts: string[]) => [`<If is="${condition}">`, ...parts, '</If>'];

/** One of everything that has a state. */
export const SAMPLE = [
  '## Symptom',
  '## Checks',
  '<Ask id="silent" title="…" pass="…" from="node-down/ping=pass" />',
  '<Resume if="begun" answer="…" at="start" title="…" />',
  stop('answers'),
  '<Ask id="off" title="…" pass="…" guards="lower" />',
  stop('running'),
  '<Ask question="size" />',
  ...branch('two-nodes', '<Ask question="qdevice" />', stop('broken')),
  '<Ask question="release" />',
  '<Ask id="copy" title="…" pass="…" about="guest" />',
  '<Verdict id="with" if="two-nodes qdevice" only="…" title="…" />',
  '<Verdict id="without" if="!two-nodes | !qdevice" only="…" title="…" />',
  '## Steps',
  ...branch('can-disarm', step('disarm')),
  step('lower'),
  step('start', 'guest'),
  '### vote {/* id: vote */}',
  ...branch('qdevice repaired', 'Text.'),
  '## Verify',
  '<Verify>',
  '<Ask id="votes" title="…" pass="…" />',
  stop('vote-missing'),
  '<Ask id="links" title="…" pass="…" />',
  '<Verdict label="…" title="…" />',
  '</Verify>',
  '## What not to do',
].join('\n\n');

/** The setup that the script of a guide with this page gets. */
export function setupOf(id: string, mdx = SAMPLE) {
  const page = readPage(mdx);
  const names = {
    guest: { kind: 'guest', example: 100 },
    job: { kind: 'job', example: '100-0', ofGuest: true },
    address: { kind: 'address', example: '192.0.2.11' },
  };
  return setupOfGuide(
    id,
    { ...page, questions: page.asked.map(questionOf), guide: { names }, texts: {} },
    'en',
  );
}

export const ALL_ANSWERS = {
  'check:silent': 'pass',
  'check:off': 'pass',
  size: '2',
  qdevice: 'yes',
  release: '9.2',
  'check:copy': 'pass',
};
