/** Shares a validated exercise as a link, as a file or in an assignment. */
import { Download } from 'lucide-preact';
import { useMemo } from 'preact/hooks';
import type { Lang } from '../../../i18n/language.ts';
import { saveFile } from '../../ui/browser/save-file.ts';
import { Button, LinkButton } from '../../ui/controls/Button.tsx';
import { ShareLink } from '../../ui/files/ShareLink.tsx';
import { fragmentTo } from '../../ui/frame/fragment.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { exerciseLink } from '../shared-exercise/link-and-messages.ts';
import { exerciseFileName } from './saved-exercises.ts';
import { makeExerciseTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly file: string;
}

export function Share({ lang, id, file }: Props) {
  const text = makeExerciseTexts(lang);
  const path = useMemo(() => exerciseLink(lang, file), [file]);
  return (
    <div class="maker-stack">
      <ShareLink lang={lang} path={path} />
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
