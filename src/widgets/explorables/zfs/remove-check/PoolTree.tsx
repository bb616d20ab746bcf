/** The pool. Each vdev and disk is a button that asks whether it can be removed. */

import type { ShownDevice, ShownVdev } from '../../../../course/models/remove-check/model.ts';
import { Disk, Disks, Vdev, Vdevs } from '../../../ui/drawings/Pool.tsx';
import { Status } from '../../../ui/drawings/Sign.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { removeTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly vdevs: readonly ShownVdev[];
  readonly chosen: string;
  readonly choose: (name: string) => void;
}

export function PoolTree({ lang, vdevs, chosen, choose }: Props) {
  const text = removeTexts(lang);
  const selectionOf = ({ name }: ShownDevice) => ({
    isSelected: name === chosen,
    select: () => choose(name),
  });
  const nameOf = ({ name, isMissing }: ShownDevice) => (
    <>
      <b>{name}</b> {isMissing && <Status tone="failed">{text('missing')}</Status>}
    </>
  );
  return (
    <div class="drawing">
      <Vdevs aria-label={text('tree')}>
        {vdevs.map((vdev) => (
          <Vdev
            key={vdev.name}
            heading={nameOf(vdev)}
            selection={selectionOf(vdev)}
            note={text(`purpose.${vdev.purpose}`) + (vdev.ashift > 0 ? `, ashift ${vdev.ashift}` : '')}
          >
            {vdev.members.length > 0 && (
              <Disks>
                {vdev.members.map((disk) => (
                  <Disk
                    key={disk.name}
                    tone={disk.isMissing ? 'failed' : undefined}
                    selection={selectionOf(disk)}
                  >
                    {nameOf(disk)}
                  </Disk>
                ))}
              </Disks>
            )}
          </Vdev>
        ))}
      </Vdevs>
    </div>
  );
}
