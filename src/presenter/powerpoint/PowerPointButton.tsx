/** Saves a deck as a PowerPoint file. The code for that is loaded on the first click. */
import { useState } from 'preact/hooks';
import { fileNameOf } from '#course/files/file-name.ts';
import { saveFile } from '#widgets/ui/browser/save-file.ts';
import { Button } from '#widgets/ui/controls/Button.tsx';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { ownRoot, parsePublicAddress, reachOf } from '#widgets/ui/frame/public-address.ts';
import type { Presenter } from '../details/stored-details.ts';
import { presenterTexts } from '../texts.ts';

const FILE_TYPE = 'application/vnd.openxmlformats-officedocument.presentationml.presentation';

interface Props {
  /** The URL of the deck's print view. */
  readonly printView: string;
  /** The deck's name, for the file's. */
  readonly deck: string;
  readonly presenter: Presenter;
}

export function PowerPointButton({ printView, deck, presenter }: Props) {
  const lang = useLang();
  const text = presenterTexts(lang);
  const [status, setStatus] = useState<{ readonly message: string; readonly progress?: number }>();
  const isBusy = status?.progress !== undefined;
  const save = async () => {
    const onProgress = (progress: number) => setStatus({ message: text('pptx.busy'), progress });
    onProgress(0);
    const site = ownRoot();
    const root = parsePublicAddress(presenter.address) ?? site;
    const address = reachOf(root) === 'computer' ? undefined : root;
    const name = fileNameOf([deck, lang], 'pptx');
    try {
      const { powerPointOf } = await importWithRetry(() => import('./powerpoint.ts'));
      const author = presenter.name.trim();
      const file = await powerPointOf(printView, { lang, author, site, address, onProgress });
      if (!file) return setStatus({ message: text('pptx.blocked') });
      saveFile(name, file, FILE_TYPE);
      setStatus({ message: text(address ? 'pptx.saved' : 'pptx.savedWithoutCode', { name }) });
    } catch (error) {
      setStatus({ message: text('pptx.failed', { cause: error instanceof Error ? error.message : '' }) });
    }
  };
  return (
    <>
      <Button data-action="powerpoint" data-web-only aria-disabled={isBusy} onClick={() => isBusy || save()}>
        {text('pptx.save')}
      </Button>
      <span class="prep-status">
        <span role="status">{status?.message}</span>
        {isBusy ? <progress aria-label={status.message} value={status.progress} /> : null}
      </span>
    </>
  );
}
