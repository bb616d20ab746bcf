/** The top of the web interface: which node it is opened on, its version, and Create VM. */
import type { Order } from './panel.ts';
import type { ClusterPicture, Place } from './picture.ts';
import { Toolbar } from './Toolbar.tsx';
import type { ClusterViewTexts } from './texts.ts';

interface Props {
  readonly text: ClusterViewTexts;
  readonly nodes: readonly string[];
  readonly host: string;
  readonly picture: ClusterPicture | undefined;
  readonly go: (change: Partial<Place>) => void;
  readonly onOrder: (order: Order) => void;
}

export function TopBar({ text, nodes, host, picture, go, onOrder }: Props) {
  return (
    <div class="cv-top">
      <label class="cv-address">
        {text('address')}{' '}
        <select
          class="input"
          value={host}
          onChange={({ currentTarget }) => go({ host: currentTarget.value })}
        >
          {nodes.map((node) => (
            <option key={node} value={node}>
              {`https://${node.toLowerCase()}:8006`}
            </option>
          ))}
        </select>
      </label>
      {picture ? (
        <>
          <span class="cv-version">{`Virtual Environment ${picture.version}`}</span>
          <Toolbar
            text={text}
            busy={picture.busy}
            onOrder={onOrder}
            tools={[{ label: text('createVm'), orderFor: () => picture.createVm }]}
            label={text('title')}
          />
        </>
      ) : null}
    </div>
  );
}
