/** The demo's entries in the workbench's menu. */
import type { Lang } from '../../../i18n/language.ts';
import { LinkButton } from '../../ui/controls/Button.tsx';
import { linkWith } from '../../ui/frame/address.ts';
import { CopyButton } from '../../ui/frame/CopyButton.tsx';
import { embedCode, embedTexts, isEmbedPage } from '../../ui/frame/embed-code.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { DEMO_HEIGHT } from './embed-height.ts';
import { demoTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly name: string;
  /** The link fields of the shown step. */
  readonly position: Fields;
  readonly isPage: boolean;
  readonly onTranscript: () => void;
}

export function DemoMenu({ lang, name, position, isPage, onTranscript }: Props) {
  const text = demoTexts(lang);
  const embedText = embedTexts(lang);
  const transcriptPage = isPage && !isEmbedPage() ? '' : pagePath(lang, 'demo');
  const embed = { lang, id: name, title: text('title'), height: DEMO_HEIGHT.narrow };
  return (
    <>
      <LinkButton href={`${transcriptPage}#transcript-${position.step}`} onClick={onTranscript}>
        {text('transcript')}
      </LinkButton>
      <CopyButton
        isWebOnly
        label={embedText('copy')}
        copied={embedText('copied')}
        refused={embedText('refused')}
        content={() => embedCode({ ...embed, link: linkWith(name, position) })}
      />
    </>
  );
}
