/** The simulated browser's error page, shown when a node's web interface does not respond. */
import { Unplug } from 'lucide-preact';
import type { ShellWorld } from '#shell/types.ts';
import { useControls } from '../controls.ts';
import { Icon } from '../Icon.tsx';

const webInterfaceUrl = (host: string) => `https://${host.toLowerCase()}:8006`;

export function NotResponding({ world, host }: { readonly world: ShellWorld; readonly host: string }) {
  const { text, onGesture } = useControls();
  const others = Object.keys(world.os).filter((name) => name !== host && world.os[name]?.units.pveproxy);
  return (
    <div class="pve-silent" tabIndex={-1}>
      <Icon shape={Unplug} />
      <p role="alert">{text('silent', { address: webInterfaceUrl(host) })}</p>
      <p>{text(others.length > 0 ? 'silentOthers' : 'silentAlone')}</p>
      <div class="pve-toolbar">
        {others.map((other) => (
          <button
            key={other}
            type="button"
            class="pve-button is-primary"
            onClick={() => onGesture({ kind: 'tab', host: other })}
          >
            {text('openAddress', { address: webInterfaceUrl(other) })}
          </button>
        ))}
      </div>
    </div>
  );
}
