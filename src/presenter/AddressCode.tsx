/** An address as a code that a phone in the audience can read. */
import { encode } from 'uqr';
import { reachOf } from '../widgets/ui/frame/public-address.ts';
import type { Lang } from '../widgets/ui/frame/texts.ts';
import { addressTexts, readableAddress } from './audience-address.ts';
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
  const { data, size } = encode(address, { ecc: 'L', border: 4 });
  const squares = data.flatMap((row, y) =>
    row.flatMap((isDark, x) => (isDark ? [`M${x} ${y}h1v1h-1z`] : [])),
  );
  return (
    <figure class="stage-code">
      <svg viewBox={`0 0 ${size} ${size}`} role="img" aria-label={text('qr')} shape-rendering="crispEdges">
        <rect width={size} height={size} fill="#fff" />
        <path d={squares.join('')} fill="#000" />
      </svg>
      <figcaption>
        {readableAddress(address)}
        {address.includes('#') ? <small>{caption('caption.state')}</small> : null}
        {warns && reach !== 'anyone' ? <small>{caption(`caption.${reach}`)}</small> : null}
      </figcaption>
    </figure>
  );
}
