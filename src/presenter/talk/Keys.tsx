/** The help dialog that lists the presenter's keyboard shortcuts. */

import type { Texts } from '#i18n/texts.ts';
import { Dialog } from '#widgets/ui/frame/Dialog.tsx';
import type { PresenterText } from '../texts.ts';

const ROWS: readonly (readonly [what: PresenterText, ...keys: string[]])[] = [
  ['key.next', '→', '↓', 'Space', 'PgDn'],
  ['key.back', '←', '↑', 'PgUp'],
  ['key.skip', 'Shift + →'],
  ['key.dark', 'B', '.'],
  ['key.full-screen', 'F'],
  ['key.overview', 'O', 'Esc'],
  ['key.go-to', 'G'],
  ['key.pointer', 'L'],
  ['key.zoom', 'Z'],
  ['key.notes', '+', '−'],
  ['key.panic', 'F8'],
  ['key.qr', 'Q'],
  ['key.help', '?'],
];

export function Keys({
  text,
  onClose,
}: {
  readonly text: Texts<PresenterText>;
  readonly onClose: () => void;
}) {
  return (
    <Dialog title={text('help')} close={text('close')} onClose={onClose} isWide>
      <dl class="stage-keys">
        {ROWS.map(([what, ...keys]) => (
          <div key={what}>
            <dt>
              {keys.map((key) => (
                <kbd key={key}>{key}</kbd>
              ))}
            </dt>
            <dd>{text(what)}</dd>
          </div>
        ))}
      </dl>
      <p>{text('typing')}</p>
    </Dialog>
  );
}
