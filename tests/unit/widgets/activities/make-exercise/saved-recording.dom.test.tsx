/** A trainer's unfinished recording in two tabs, with a full storage, and when another takes its place. */

import { afterEach, beforeEach, expect, it } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import {
  EMPTY_DRAFT,
  readDraft,
  readDraftRun,
  storeDraft,
  storeDraftRun,
} from '#widgets/activities/make-exercise/draft.ts';
import { Import } from '#widgets/activities/make-exercise/Import.tsx';
import MakeExercise from '#widgets/activities/make-exercise/MakeExercise.tsx';
import { MAKE_EXERCISE_SCENE } from '#widgets/activities/make-exercise/useDraft.ts';
import { fragmentTo } from '#widgets/ui/frame/fragment.ts';
import { ownerships } from '#widgets/workbench/scene/owner.ts';
import { openScene } from '#widgets/workbench/scene/page-scenes.ts';
import { stubChannels } from '../../../support/channels.ts';
import { chooseFiles } from '../../../support/choose-files.ts';
import { inLanguage } from '../../../support/language.ts';
import { agree, decline } from '../../../support/question.ts';
import {
  closePage,
  enter,
  fieldOf,
  fill,
  find,
  openPage,
  textsOf,
  until,
  untilText,
  waitAndPress,
} from '../../workbench/page.tsx';
import {
  changedRun,
  echo,
  expectHandOver,
  exportFromNotice,
  fillStorage,
  runWithEcho,
  untilOutput,
  untilPrompt,
} from '../saved-work.ts';

/** The maker's cluster always has the same name, so it outlives its page here and is emptied instead. */
async function unloadPage(): Promise<void> {
  closePage();
  const scene = openScene(MAKE_EXERCISE_SCENE, { scenario: DUAL_NODE, lang: 'en' });
  ownerships.delete(scene);
  scene.guard.release();
  await scene.reset();
}

beforeEach(stubChannels);
afterEach(unloadPage);

async function openMakeExercise(hash = ''): Promise<void> {
  openPage(
    <>
      <MakeExercise lang="en" title="Record" hosts={['PMX1', 'PMX2', 'zeuge']} start={DUAL_NODE} />
      {inLanguage('en', <Import />)}
    </>,
    { hash },
  );
  await untilPrompt();
}

// This test comes first, because a cluster reads its saved run only when it is first shown.
it('a recording continues with the run and the draft that another tab has saved', async () => {
  storeDraftRun(runWithEcho(DUAL_NODE, 'earlier'));
  storeDraft({ ...EMPTY_DRAFT, stage: 'solve', marks: [{ position: 0, afterMs: 0 }] });
  await openMakeExercise();
  await untilOutput('earlier');
  await untilText('.maker-guide', 'Choose the goals');
});

it.each([
  ['run', () => storeDraftRun(changedRun(readDraftRun()))],
  ['texts', () => storeDraft({ ...EMPTY_DRAFT, words: { title: 'From the other tab', steps: [] } })],
])('a recording is handed over to another tab, which changes its %s', async (_, saveInOtherTab) => {
  await openMakeExercise();
  await expectHandOver(saveInOtherTab);
});

it('a recording that is rescued from a full storage opens again with its start and its solution', async () => {
  await openMakeExercise();
  const makeRoom = fillStorage();
  await enter('systemctl stop pveproxy');
  await echo('broken');
  await waitAndPress('Mark the start');
  await enter('systemctl start pveproxy');
  await echo('repaired');
  const file = await exportFromNotice();

  await unloadPage();
  makeRoom();
  await openMakeExercise();
  expect(textsOf('.term-log').join()).not.toContain('pveproxy');
  chooseFiles(find('[type=file]'), { 'draft.json': file });
  await waitAndPress('Choose the goals');
  await until(() => expect(fieldOf(/pveproxy is running on PMX1/).checked).toBe(true));
  expect(readDraft().marks).toHaveLength(2);
});

it('asks before a run from the sandbox replaces a cluster whose start is not marked yet', async () => {
  const link = fragmentTo(MAKE_EXERCISE_SCENE, { run: runWithEcho(DUAL_NODE, 'linked') });
  await openMakeExercise();
  await echo('mine');
  await openMakeExercise(link);
  await decline();
  await untilOutput('mine');
  expect(location.hash).toBe('');
  await openMakeExercise(link);
  await agree();
  await untilOutput('linked');
});

it('asks before another exercise replaces the recording and its texts', async () => {
  storeDraft({ ...EMPTY_DRAFT, stage: 'share', id: 'deleted', words: { title: 'Mine', steps: [] } });
  await openMakeExercise();
  await waitAndPress('Make another exercise');
  await decline();
  expect(readDraft().words.title).toBe('Mine');
  await waitAndPress('Make another exercise');
  await agree();
  await until(() => expect(readDraft()).toEqual(EMPTY_DRAFT));
});

it('keeps the chosen goals and the texts of a step that is reopened', async () => {
  const steps = ['First', 'Second'].map((title) => ({ title, task: 'Repair it.', hints: '' }));
  storeDraft({ ...EMPTY_DRAFT, words: { title: 'Mine', steps } });
  await openMakeExercise();
  await enter('systemctl stop pveproxy');
  await echo('broken');
  await waitAndPress('Mark the start');
  await enter('systemctl start pveproxy');
  await echo('repaired');
  await waitAndPress('Choose the goals');
  const goal = () => until(() => fieldOf(/pveproxy is running on PMX1/));
  (await goal()).click();
  await waitAndPress('Back');
  await waitAndPress('Choose the goals');
  expect((await goal()).checked).toBe(false);
  (await goal()).click();
  await waitAndPress('Write the task');
  await fill(await until(() => fieldOf('Title')), 'Renamed');
  expect(readDraft().words).toEqual({ title: 'Renamed', steps });
});
