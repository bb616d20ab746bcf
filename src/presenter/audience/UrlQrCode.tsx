/** Shows a URL as a QR code for the audience. */

import { QrCode } from '#widgets/ui/drawings/QrCode.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { reachOf } from '#widgets/ui/frame/public-address.ts';
import { presenterTexts } from '../texts.ts';
import { publicUrlTexts, readableUrl } from './audience-address.ts';

interface Props {
  /** Whether to warn if the URL is reachable only locally. False in the audience's window. */
  readonly warns: boolean;
  readonly address: string;
}

/** The approximate capacity of a QR code, in characters. */
const ENCODABLE_LENGTH = 2900;
/** Where an address may break: after a slash, and after each dot of the host's name but the last. */
const BETWEEN_PARTS = /(?<=\/)|(?<=\.)(?=[^/]*\.)/;

export function UrlQrCode({ address, warns }: Props) {
  const lang = useLang();
  const text = presenterTexts(lang);
  const caption = publicUrlTexts(lang);
  const reach = reachOf(address);
  if (address.length > ENCODABLE_LENGTH) return <p class="stage-code">{text('qrTooLong')}</p>;
  return (
    <figure class="stage-code">
      <QrCode address={address} label={text('qr')} />
      <figcaption>
        <span>
          {readableUrl(address)
            .split(BETWEEN_PARTS)
            .map((part, at) => [at > 0 && <wbr key={at} />, part])}
        </span>
        {/#.*=/.test(address) ? <small>{caption('caption.state')}</small> : null}
        {warns && reach !== 'anyone' ? <small>{caption(`caption.${reach}`)}</small> : null}
      </figcaption>
    </figure>
  );
}
