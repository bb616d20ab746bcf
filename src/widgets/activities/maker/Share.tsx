/** The ways to pass a checked exercise on. */
import { Download } from 'lucide-preact';
import { useId, useMemo } from 'preact/hooks';
import { SAFE_LINK_LENGTH } from '../../../course/files/packed.ts';
import { saveFile } from '../../ui/browser/save-file.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { CopyButton } from '../../ui/frame/CopyButton.tsx';
import { fragmentTo } from '../../ui/frame/fragment.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { publicAddress, reachOf } from '../../ui/frame/public-address.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { exerciseLink } from '../shared-exercise/read.ts';
import { exerciseFileName } from './kept.ts';
import { makerTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly file: string;
}

export function Share({ lang, id, file }: Props) {
  const text = makerTexts(lang);
  const field = useId();
  const own = useMemo(() => exerciseLink(lang, file), [file]);
  const link = publicAddress(own);
  const reach = reachOf(link);
  return (
    <div class="maker-stack">
      <div class="field">
        <label class="field-label" for={field}>
          {text('share.link')}
        </label>
        <input
          id={field}
          class="input"
          readOnly
          value={link}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
      </div>
      <div class="button-row">
        <Button onClick={() => saveFile(exerciseFileName(id), file, 'application/yaml')}>
          <Download /> {text('share.file')}
        </Button>
        <CopyButton
          label={text('share.copy')}
          copied={text('share.copied')}
          refused={text('share.copyRefused')}
          content={async () => link}
        />
      </div>
      <div class="button-row">
        <a class="button" href={own}>
          {text('share.try')}
        </a>
        <a
          class="button"
          href={pagePath(lang, 'trainer/assignment') + fragmentTo('composer', { exercise: id })}
        >
          {text('share.assign')}
        </a>
      </div>
      {reach === 'anyone' ? null : (
        <p class="maker-warning">
          {text(`share.${reach}`)} <a href={pagePath(lang, 'presenter')}>{text('share.setAddress')}</a>
        </p>
      )}
      {link.length > SAFE_LINK_LENGTH ? (
        <p class="maker-warning">{text('share.long', { count: link.length.toLocaleString(lang) })}</p>
      ) : null}
      <p class="field-hint">{text('share.solution')}</p>
    </div>
  );
}
