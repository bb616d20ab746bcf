/**
 * Meters that show an amount against a limit, in the colour of the nearest `data-tone`. They are hidden from screen
 * readers, so the text beside them must give the same information.
 */
import './meter.css';

interface CountProps {
  readonly count: number;
  readonly total: number;
  readonly needed: number;
  /** The number of filled cells that are a QDevice's votes. */
  readonly fromDevice?: number;
}

/** One cell for each vote or copy, with a mark after the last one that is needed. */
export function CountMeter({ count, total, needed, fromDevice = 0 }: CountProps) {
  const source = (at: number) => (at < count - fromDevice ? 'node' : 'device');
  return (
    <span class="draw-count" aria-hidden="true" style={{ '--cells': total, '--limit': needed / total }}>
      {Array.from({ length: total }, (_, at) => (
        <i key={at} data-filled={at < count ? source(at) : undefined} />
      ))}
    </span>
  );
}

/** A bar filled to `share`, with an optional mark at `limit`. Both run from 0 to 1. */
export function LevelMeter({ share, limit }: { readonly share: number; readonly limit?: number }) {
  const style = { '--share': share, '--limit': limit };
  return <span class="draw-level" aria-hidden="true" data-limit={limit} style={style} />;
}
