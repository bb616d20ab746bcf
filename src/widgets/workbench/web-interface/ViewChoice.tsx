/** The selector above the tree: by what it is ordered. */
import type { ClusterPicture, Place } from './picture.ts';
import type { ClusterViewTexts } from './texts.ts';

interface Props {
  readonly text: ClusterViewTexts;
  readonly picture: Pick<ClusterPicture, 'view' | 'views'>;
  readonly go: (change: Partial<Place>) => void;
}

export function ViewChoice({ text, picture: { view, views }, go }: Props) {
  return (
    <select
      class="input"
      aria-label={text('treeView')}
      value={view}
      onChange={({ currentTarget }) => {
        const chosen = views.find((one) => one === currentTarget.value);
        if (chosen) go({ view: chosen });
      }}
    >
      {views.map((one) => (
        <option key={one} value={one}>
          {text(`view.${one}`)}
        </option>
      ))}
    </select>
  );
}
