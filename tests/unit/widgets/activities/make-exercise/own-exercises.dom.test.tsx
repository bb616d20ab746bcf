import { beforeEach, expect, it, vi } from 'vitest';
import { validateFiles } from '#course/make-exercise/validate-file.ts';
import OwnExercises from '#widgets/activities/make-exercise/OwnExercises.tsx';
import { ownExercises } from '#widgets/ui/files/document-store.ts';
import { SHARED_DRILL, SHARED_PAPER_LAB } from '../../../course/exercise/shared-files.ts';
import { chooseFiles } from '../../../support/choose-files.ts';
import { agree, decline } from '../../../support/question.ts';
import {
  fieldOf,
  fill,
  find,
  openPage,
  textsOf,
  until,
  untilText,
  waitAndPress,
} from '../../workbench/page.tsx';

/** happy-dom has no workers, so this one checks the files in the page. */
class PageWorker extends EventTarget {
  async postMessage({ request }) {
    const send = (data) => this.dispatchEvent(new MessageEvent('message', { data }));
    for await (const part of validateFiles(request)) send({ isDone: false, part });
    send({ isDone: true });
  }

  terminate() {}
}

beforeEach(() => void vi.stubGlobal('Worker', PageWorker));

it('imports only exercises that pass the check, and overwrites none', async () => {
  ownExercises.write('dark-node', SHARED_DRILL);
  openPage(<OwnExercises lang="en" />);
  chooseFiles(find('[type=file]'), {
    'same.yaml': SHARED_DRILL,
    'easy.yaml': SHARED_DRILL.replace('@ fault power-off PMX2', '@ advance 1s'),
    'newer.yaml': SHARED_DRILL.replace('version: 1', 'version: 2'),
    'other.yaml': SHARED_DRILL.replace('Nothing can be changed', 'Another title'),
  });
  await until(() =>
    expect(textsOf('.maker-notice > div')).toEqual(
      ['already in the list', 'without doing anything', 'newer version', 'under a new ID'].map((message) =>
        expect.stringContaining(message),
      ),
    ),
  );
  await until(() => expect(textsOf('.maker-name')).toEqual(['Another title', 'Nothing can be changed']));
  expect(ownExercises.read('dark-node')).toBe(SHARED_DRILL);
});

it('keeps edited texts while their dialog is closed, and saves them after the check', async () => {
  ownExercises.write('count-votes', SHARED_PAPER_LAB);
  openPage(<OwnExercises lang="en" />);
  await waitAndPress('Edit texts');
  await fill(fieldOf('Title'), 'Edited');
  await waitAndPress(/Close$/);
  await untilText('.maker-list', 'not saved yet');
  expect(ownExercises.read('count-votes')).toBe(SHARED_PAPER_LAB);
  await waitAndPress('Edit texts');
  await waitAndPress('Check and save');
  await untilText('.maker-name', 'Edited');
  expect(textsOf('.maker-list')[0]).not.toContain('not saved yet');
  expect(ownExercises.read('count-votes')).toContain('Edited');
});

it('asks before it deletes an exercise', async () => {
  ownExercises.write('count-votes', SHARED_PAPER_LAB);
  openPage(<OwnExercises lang="en" />);
  await waitAndPress('Delete');
  await decline();
  expect(ownExercises.ids()).toEqual(['count-votes']);
  await waitAndPress('Delete');
  await agree();
  expect(ownExercises.ids()).toEqual([]);
});
