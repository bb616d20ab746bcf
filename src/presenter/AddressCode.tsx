/** An address as a code that a phone in the audience can read. */

import type { Lang } from '../i18n/texts.ts';
import { reachOf } from '../widgets/ui/frame/public-address.ts';
import { addressTexts, readableAddress } from './audience-address.ts';
import { QrCode } from './QrCode.tsx';
import { presenterTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  /** The audience's window leaves out the warning of a local address. */
  readonly warns: boolean;
  readonly address: string;
}

/** The most that a QR code holds. */
const ENCODABLE_LENGTH = 2900;

export function AddressCode({ lang, address, warns }: Props) {
  const text = presenterTexts(lang);
  const caption = addressTexts(lang);
  const reach = reachOf(address);
  if (address.length > ENCODABLE_LENGTH) return <p class="stage-code">{text('qrTooLong')}</p>;
  return (
    <figure class="stage-code">
      <QrCode address={address} label={text('qr')} />
      <figcaption>
        {readableAddress(address)}
        {/#.*=/.test(address) ? <small>{caption('caption.state')}</small> : null}
        {warns && reach !== 'anyone' ? <small>{caption(`caption.${reach}`)}</small> : null}
      </figcaption>
    </figure>
  );
}
