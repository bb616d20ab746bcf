/** The web interface's header: version, search field and global buttons. */
import { notSimulatedAttributes } from '../controls.ts';
import { Toolbar } from '../tools/Toolbar.tsx';
import { headerButtons, type InterfaceModel } from '../view-model.ts';

export function TopBar({ model }: { readonly model: InterfaceModel }) {
  const { text, version } = model;
  return (
    <div class="pve-header" data-part="tree">
      <p class="pve-product">
        {`Virtual Environment ${version} `}
        <span>{text('simulated')}</span>
      </p>
      <button type="button" class="pve-search" tabIndex={-1} {...notSimulatedAttributes(text)}>
        {text('search')}
      </button>
      <Toolbar label={text('header')} buttons={headerButtons(model)} hasIcons />
    </div>
  );
}
