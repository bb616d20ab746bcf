/** Shows a URL as a QR code for the audience. */

import type { Lang } from '../i18n/language.ts';
import { QrCode } from '../widgets/ui/drawings/QrCode.tsx';
import { reachOf } from '../widgets/ui/frame/public-address.ts';
import { publicUrlTexts, readableUrl } from './audience-address.ts';
import { presenterTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  /** Whether to warn if the URL is reachable only locally. False in the audience's window. */
  readonly warns: boolean;
  readonly address: string;
}

/** The approximate capacity of a QR code, in characters. */
const ENCODABLE_LENGTH = 2900;

export function UrlQrCode({ lang, address, warns }: Props) {
  const text = presenterTexts(lang);
  const caption = publicUrlTexts(lang);
  const reach = reachOf(address);
  if (address.length > ENCODABLE_LENGTH) return <p class="stage-code">{text('qrTooLong')}</p>;
  return (
    <figure class="stage-code">
      <QrCode address={address} label={text('qr')} />
      <figcaption>
        {readableUrl(address)}
        {/#.*=/.test(address) ? <small>{caption('caption.state')}</small> : null}
        {warns && reach !== 'anyone' ? <small>{caption(`caption.${reach}`)}</small> : null}
      </figcaption>
    </figure>
  );
}
