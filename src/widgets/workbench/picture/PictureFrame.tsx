/**
 * The container of the cluster and pool pictures. Shows their loading and error states, and the menu for injecting
 * and repairing faults.
 */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useLang } from '../../ui/frame/lang.ts';
import { FaultMenu, type OpenMenu } from './FaultMenu.tsx';
import type { Controls } from './Part.tsx';
import './picture.css';
import { pictureTexts } from './texts.ts';
import { usePartFocus } from './usePartFocus.ts';
import type { Picture, PictureScene } from './usePicture.ts';

export interface PictureProps {
  readonly scene: PictureScene;
  /** Whether the user can inject and repair faults by clicking the picture's parts. Default: true. */
  readonly canFault?: boolean | undefined;
  readonly conceal?: boolean | undefined;
}

interface Props<View> {
  readonly kind: 'cluster' | 'pool';
  readonly canFault: boolean;
  readonly picture: Picture<View>;
  readonly children: (view: View, controls: Controls) => ComponentChildren;
}

export function PictureFrame<View>({ kind, canFault, picture, children }: Props<View>) {
  const text = pictureTexts(useLang());
  const [menu, setMenu] = useState<OpenMenu>();
  const { view, error } = picture;
  const controls: Controls = {
    text,
    canFault,
    openKey: menu?.item.key,
    async toggleMenu(item, anchor) {
      setMenu(
        menu?.anchor === anchor ? undefined : { item, anchor, actions: await picture.actions(item.key) },
      );
    },
    async togglePower({ key, isOn }) {
      const [action] = await picture.actions(key);
      // A second click while the simulator loads must not undo the first.
      if (action && action.isRepair !== isOn) picture.apply(action);
    },
  };
  const toolbar = {
    ...usePartFocus(picture.ref),
    'aria-label': text(`parts.${kind}`),
    'aria-description': text('parts.keys'),
  };
  return (
    <div class="drawing pic not-content" data-picture={kind} ref={picture.ref} {...(canFault && toolbar)}>
      {view !== undefined && children(view, controls)}
      {view === undefined && error === undefined && <p class="pic-empty">{text('loading')}</p>}
      {error !== undefined && (
        <p class="pic-error" role="alert">
          {text('error', { error })}
        </p>
      )}
      {menu && canFault && (
        <FaultMenu
          key={menu.item.key}
          {...menu}
          emptyText={text('noActions')}
          onChoose={picture.apply}
          onClose={() => setMenu(undefined)}
        />
      )}
    </div>
  );
}
