/** The shop above the Ceph nodes, with the state of its reads and writes. */
import { GuestMark, Status, type Tone } from '../../../authoring.ts';

export function Client({ tone, children }: { readonly tone: Tone; readonly children: string }) {
  return (
    <div class="cx-guest">
      <GuestMark isShop tone={tone} open={1} />
      <Status tone={tone}>{children}</Status>
    </div>
  );
}
