/** Shares a validated exercise as a link, as a file or in an assignment. */
import { Download } from 'lucide-preact';
import { useMemo } from 'preact/hooks';
import { saveFile } from '../../ui/browser/save-file.ts';
import { Button, LinkButton } from '../../ui/controls/Button.tsx';
import { ShareLink } from '../../ui/files/ShareLink.tsx';
import { fragmentTo } from '../../ui/frame/fragment.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { exerciseLink } from '../shared-exercise/link-and-messages.ts';
import { exerciseFileName } from './saved-exercises.ts';
import { makeExerciseTexts } from './texts.ts';

interface Props {
  readonly id: string;
  readonly file: string;
}

export function Share({ id, file }: Props) {
  const lang = useLang();
  const text = makeExerciseTexts(lang);
  const path = useMemo(() => exerciseLink(lang, file), [file]);
  return (
    <div class="maker-stack">
      <ShareLink path={path} />
      <div class="button-row">
        <Button onClick={() => saveFile(exerciseFileName(id), file, 'application/yaml')}>
          <Download /> {text('share.file')}
        </Button>
        <LinkButton href={pagePath(lang, 'trainer/assignment') + fragmentTo('composer', { exercise: id })}>
          {text('share.assign')}
        </LinkButton>
      </div>
      <p class="field-hint">{text('share.solution')}</p>
    </div>
  );
}
