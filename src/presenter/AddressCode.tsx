/** An address as a code that a phone in the audience can read. */
import { encode } from 'uqr';
import type { Texts } from '../widgets/ui/frame/texts.ts';
import type { PresenterText } from './texts.ts';

interface Props {
  readonly text: Texts<PresenterText>;
  readonly address: string;
}

/** Longer ones are read by no phone from the last row; they are not written out either. */
const READABLE_LENGTH = 90;

/** The most that a QR code holds. */
const ENCODABLE_LENGTH = 2900;

export function AddressCode({ text, address }: Props) {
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
      {address.length <= READABLE_LENGTH ? (
        <figcaption>{address.replace(/^https?:\/\//, '')}</figcaption>
      ) : null}
    </figure>
  );
}
