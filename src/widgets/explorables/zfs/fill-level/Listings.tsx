/** The pool's figures as `zpool list` and `zfs list -o space` report them, with their column headings. */

import type { FillView } from '#course/models/fill-level/model.ts';
import { nicebytes } from '#simulator/zfs/texts/nicenum.ts';
import { Table, useLang } from '../../../authoring.ts';
import { fillTexts } from './texts.ts';

export function Listings({ view }: { readonly view: FillView }) {
  const text = fillTexts(useLang());
  return (
    <div class="fl-listings widget-later">
      <Listing
        caption={text('poolList')}
        columns={[
          ['SIZE', nicebytes(view.sizeBytes)],
          ['ALLOC', nicebytes(view.allocatedBytes)],
          ['FREE', nicebytes(view.freeBytes)],
          ['FRAG', `${view.fragmentation}%`],
          ['CAP', `${view.capacity}%`],
        ]}
      />
      <Listing
        caption={text('spaceList')}
        columns={[
          ['AVAIL', nicebytes(view.availableBytes)],
          ['USED', nicebytes(view.allocatedBytes)],
          ['USEDSNAP', nicebytes(view.snapshotBytes)],
          ['USEDDS', nicebytes(view.datasetBytes)],
        ]}
      />
    </div>
  );
}

interface ListingProps {
  readonly caption: string;
  readonly columns: readonly (readonly [heading: string, value: string])[];
}

function Listing({ caption, columns }: ListingProps) {
  return (
    <Table class="fl-listing" caption={caption} headings={columns.map(([heading]) => heading)}>
      <tr>
        {columns.map(([heading, value]) => (
          <td key={heading}>{value}</td>
        ))}
      </tr>
    </Table>
  );
}
