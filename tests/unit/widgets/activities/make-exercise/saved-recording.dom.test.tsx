/** A trainer's unfinished recording in two tabs, and with a full storage. */

import { afterEach, beforeEach, expect, it } from 'vitest';
import { DUAL_NODE } from '../../../../../src/course/start/presets.ts';
import {
  EMPTY_DRAFT,
  readDraft,
  readDraftRun,
  storeDraft,
  storeDraftRun,
} from '../../../../../src/widgets/activities/make-exercise/draft.ts';
import { Import } from '../../../../../src/widgets/activities/make-exercise/Import.tsx';
import MakeExercise from '../../../../../src/widgets/activities/make-exercise/MakeExercise.tsx';
import { MAKE_EXERCISE_SCENE } from '../../../../../src/widgets/activities/make-exercise/useDraft.ts';
import { ownerships } from '../../../../../src/widgets/workbench/scene/owner.ts';
import { openScene } from '../../../../../src/widgets/workbench/scene/page-scenes.ts';
import { stubChannels } from '../../../support/channels.ts';
import { chooseFiles } from '../../../support/choose-files.ts';
import { inLanguage } from '../../../support/language.ts';
import {
  closePage,
  enter,
  fieldOf,
  find,
  openPage,
  press,
  textsOf,
  until,
  untilText,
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
  await scene.reset();
}

beforeEach(stubChannels);
afterEach(unloadPage);

async function openMakeExercise(): Promise<void> {
  openPage(
    <>
      <MakeExercise lang="en" title="Record" hosts={['PMX1', 'PMX2', 'zeuge']} start={DUAL_NODE} />
      {inLanguage('en', <Import />)}
    </>,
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
  await press('Mark the start');
  await enter('systemctl start pveproxy');
  await echo('repaired');
  const file = await exportFromNotice();

  await unloadPage();
  makeRoom();
  await openMakeExercise();
  expect(textsOf('.term-log').join()).not.toContain('pveproxy');
  chooseFiles(find('[type=file]'), { 'draft.json': file });
  await press('Choose the goals');
  await until(() => expect(fieldOf(/pveproxy is running on PMX1/).checked).toBe(true));
  expect(readDraft().marks).toHaveLength(2);
});
