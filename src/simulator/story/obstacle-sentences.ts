/** German and English sentences that explain why a guest is still unavailable. */
import type { Obstacle } from './outages.ts';
import { votesDe, votesEn } from './sentences.ts';

type ObstacleSentence<K extends Obstacle['kind']> = (
  obstacle: Obstacle & { readonly kind: K },
  clock: (atMs: number) => string,
) => string;

type Expiry = (
  lock: { readonly untilAtMs: number; readonly hasExpired?: true },
  clock: (atMs: number) => string,
) => string;

const expiryDe: Expiry = ({ hasExpired, untilAtMs }, clock) =>
  hasExpired
    ? 'ist abgelaufen. Der CRM braucht zwei Versuche, um ihn zu übernehmen'
    : `läuft um ${clock(untilAtMs)} ab`;
const expiryEn: Expiry = ({ hasExpired, untilAtMs }, clock) =>
  hasExpired ? 'has expired. The CRM needs two attempts to acquire it' : `expires at ${clock(untilAtMs)}`;

/** The sentence for each kind of obstacle. */
export const obstacleSentences: {
  readonly [K in Obstacle['kind']]: { readonly de: ObstacleSentence<K>; readonly en: ObstacleSentence<K> };
} = {
  boots: {
    de: ({ node }) => `Der Gast bootet gerade auf ${node}.`,
    en: ({ node }) => `The guest is booting on ${node}.`,
  },
  'shuts-down': {
    de: ({ node }) => `Der Gast fährt gerade auf ${node} herunter.`,
    en: ({ node }) => `The guest is shutting down on ${node}.`,
  },
  paused: {
    de: ({ node }) => `Der Gast ist auf ${node} angehalten und muss manuell fortgesetzt werden.`,
    en: ({ node }) => `The guest is paused on ${node} and must be resumed manually.`,
  },
  'io-error': {
    de: ({ node }) =>
      `Die VM ist auf ${node} angehalten, weil ihr Storage vollgelaufen ist. Schaffen Sie Platz und setzen Sie sie mit qm resume fort.`,
    en: ({ node }) =>
      `The VM is paused on ${node} because its storage filled up. Free some space, then run qm resume.`,
  },
  'no-space': {
    de: ({ node }) => `Der Gast läuft auf ${node}, hat aber keinen Platz mehr zum Schreiben.`,
    en: ({ node }) => `The guest is running on ${node}, but has no space left to write to.`,
  },
  'disk-silent': {
    de: ({ node }) => `Der Gast läuft auf ${node}, aber seine Disk antwortet nicht.`,
    en: ({ node }) => `The guest is running on ${node}, but its disk is not responding.`,
  },
  unreached: {
    de: ({ node }) =>
      `Der Gast läuft auf ${node}, ist aber aus dem LAN nicht erreichbar. HA überwacht dieses Netz nicht.`,
    en: ({ node }) =>
      `The guest is running on ${node}, but it is unreachable from the LAN. HA does not monitor that network.`,
  },
  order: {
    de: ({ node }) => `Der LRM auf ${node} hat den Gast noch nicht gestartet.`,
    en: ({ node }) => `The LRM on ${node} has not started the guest yet.`,
  },
  unnoticed: {
    de: ({ node }) => `Der CRM-Master hat noch nicht bemerkt, dass ${node} fehlt.`,
    en: ({ node }) => `The CRM master has not noticed yet that ${node} is missing.`,
  },
  recovery: {
    de: () => 'Der CRM-Master sucht noch einen Node für den Gast.',
    en: () => 'The CRM master is still looking for a node for the guest.',
  },
  'no-quorum': {
    de: ({ node, votes, quorum }) =>
      `Kein Node hat das Quorum: ${node} zählt ${votesDe(votes)}, nötig sind ${quorum}. Ohne Quorum wird kein Gast gestartet.`,
    en: ({ node, votes, quorum }) =>
      `No node has quorum: ${node} counts ${votesEn(votes)}, ${quorum} are needed. Without quorum no guest is started.`,
  },
  'status-unreadable': {
    de: () => 'HA kann /etc/pve/ha/manager_status nicht lesen und startet deshalb keinen Gast.',
    en: () => 'HA cannot read /etc/pve/ha/manager_status and therefore starts no guest.',
  },
  'all-off': {
    de: () => 'Auf keinem Node läuft der Cluster-Dienst.',
    en: () => 'The cluster service is not running on any node.',
  },
  error: {
    de: ({ node, problem }) =>
      `Die HA-Ressource steht auf „error“ und erfordert einen manuellen Eingriff.${problem === undefined ? '' : ` Der Start auf ${node} scheiterte: ${problem}`}`,
    en: ({ node, problem }) =>
      `The HA resource is in state "error" and needs manual intervention.${problem === undefined ? '' : ` The start on ${node} failed: ${problem}`}`,
  },
  'stopped-on-request': {
    de: () => 'In der HA-Konfiguration steht, dass der Gast gestoppt bleiben soll.',
    en: () => 'The HA configuration requests that the guest stays stopped.',
  },
  'not-started': {
    de: () => 'Der Gast ist keine HA-Ressource und muss manuell gestartet werden.',
    en: () => 'The guest is not an HA resource and must be started manually.',
  },
  'not-ha': {
    de: ({ node }) => `Der Gast ist keine HA-Ressource. Er bleibt auf ${node}, auch wenn ${node} aus ist.`,
    en: ({ node }) => `The guest is not an HA resource. It stays on ${node}, even while ${node} is off.`,
  },
  'manager-lock': {
    de: (lock, clock) =>
      `Noch hat kein Node die Rolle des CRM-Masters. Der Lock des bisherigen Masters ${expiryDe(lock, clock)}.`,
    en: (lock, clock) =>
      `No node is the CRM master yet. The lock of the previous master ${expiryEn(lock, clock)}.`,
  },
  'offline-delay': {
    de: ({ node, untilAtMs }, clock) =>
      `Der CRM-Master wartet, ob ${node} zurückkommt, mindestens bis ${clock(untilAtMs)}.`,
    en: ({ node, untilAtMs }, clock) =>
      `The CRM master is waiting for ${node} to come back, at least until ${clock(untilAtMs)}.`,
  },
  'lock-lifetime': {
    de: ({ node, ...lock }, clock) => `Das Fencing von ${node} läuft. Sein Lock ${expiryDe(lock, clock)}.`,
    en: ({ node, ...lock }, clock) => `${node} is being fenced. Its lock ${expiryEn(lock, clock)}.`,
  },
};
