/**
 * The form for the assumptions that "My cluster" makes about a pasted cluster. The Corosync links and the QDevice can
 * also override the pasted output, to try an improvement.
 */

import type { Assumptions, Cluster } from '#my-cluster/assumptions.ts';
import { ASSUMPTION_RANGES, STORAGE_GUESSES } from '#my-cluster/assumptions.ts';
import { storageSystems } from '#my-cluster/report/failures.ts';
import { withAssumedStorage } from '#my-cluster/simulated-copy/guests.ts';
import { Checkbox } from '../../ui/controls/Checkbox.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import '../../ui/controls/fields.css';
import { lacksDiskSize } from '#my-cluster/sentences/assumed-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { Select } from '../../ui/controls/Select.tsx';
import { WholeNumberField } from '../../ui/controls/WholeNumberField.tsx';

interface Props {
  readonly cluster: Cluster;
  readonly onChange: (assumptions: Assumptions) => void;
}

const NUMBERS = ['bootSeconds', 'diskGb'] as const;
const FLAGS = ['hasQdevice', 'hasSharedSwitch', 'hasBonds'] as const;

export function AssumptionFields({ cluster, onChange }: Props) {
  const { inventory, assumptions } = cluster;
  const text = myClusterTexts(useLang());
  const { links, clientLink } = assumptions;
  const change = (part: Partial<Assumptions>) => onChange({ ...assumptions, ...part });
  const upTo = (count: number) => Array.from({ length: count }, (_, at) => at);
  const isCluster = inventory.nodes.length > 1;
  const guesses = STORAGE_GUESSES.filter((guess) => guess !== 'ceph' || inventory.nodes.length >= 3);
  const isRelevant = {
    bootSeconds: inventory.guests.some(({ isStopped }) => !isStopped),
    diskGb: lacksDiskSize(withAssumedStorage(cluster).inventory.pools),
  };
  return (
    <div class="mc-fields">
      {NUMBERS.filter((key) => isRelevant[key]).map((key) => (
        <WholeNumberField
          key={key}
          id={`mc-${key}`}
          label={text(`field.${key}`)}
          value={assumptions[key]}
          unit={key === 'bootSeconds' ? 's' : ''}
          minimum={ASSUMPTION_RANGES[key][0]}
          maximum={ASSUMPTION_RANGES[key][1]}
          onChange={(value) => change({ [key]: value })}
        />
      ))}
      {inventory.guests.some(({ storages }) => storages.length === 0) ? (
        <Select
          id="mc-storage"
          label={text('field.storage')}
          options={guesses.map((value) => ({ value, label: text(`storage.${value}`) }))}
          value={assumptions.storage}
          onChange={(storage) => change({ storage })}
        />
      ) : null}
      {storageSystems(inventory).length > 0 ? (
        <div class="mc-actions">
          <Checkbox
            label={text('field.hasRedundantStorage')}
            value={assumptions.hasRedundantStorage ?? false}
            onChange={(hasRedundantStorage) => change({ hasRedundantStorage })}
          />
        </div>
      ) : null}
      {isCluster ? (
        <>
          <Select
            id="mc-links"
            label={text('field.links')}
            options={upTo(Math.max(3, links, inventory.links ?? 0)).map((at) => ({
              value: String(at + 1),
              label: String(at + 1),
            }))}
            value={String(links)}
            onChange={(value) =>
              change({ links: Number(value), clientLink: Math.min(clientLink, Number(value) - 1) })
            }
          />
          {inventory.nodes.some(({ uplinks }) => uplinks) ? null : (
            <Select
              id="mc-client-link"
              label={text('field.clientLink')}
              options={[-1, ...upTo(links)].map((link) => ({
                value: String(link),
                label: text(link < 0 ? 'field.ownLan' : 'field.link', { link }),
              }))}
              value={String(clientLink)}
              onChange={(value) => change({ clientLink: Number(value) })}
            />
          )}
          <div class="mc-actions">
            {FLAGS.map((key) => (
              <Checkbox
                key={key}
                label={text(`field.${key}`)}
                value={assumptions[key]}
                onChange={(isOn) => change({ [key]: isOn })}
              />
            ))}
          </div>
        </>
      ) : null}
    </div>
  );
}
