/** The tickets of the incident drills. Names symptoms only, and loads neither a drill nor the simulator. */
import type { BothLanguages } from '../demo/screenplay.ts';

export interface TicketSummary {
  readonly id: TicketId;
  readonly title: BothLanguages;
  readonly teaser: BothLanguages;
  /** One id per cause: `replication-1`, `replication-2`. */
  readonly drills: readonly string[];
}

/** Case numbers store the position of a ticket and of its cause: only append. */
const ENTRIES = [
  {
    id: 'vm-start',
    causes: 3,
    title: { de: 'Eine VM startet nicht', en: 'A VM will not start' },
    teaser: {
      de: 'Zwei Nodes, eine ausgeschaltete VM und eine Kollegin, die sie dringend braucht.',
      en: 'Two nodes, one stopped VM and a colleague who needs it now.',
    },
  },
  {
    id: 'red-node',
    causes: 3,
    title: { de: 'Ein Node hat ein rotes Kreuz', en: 'A node has a red cross' },
    teaser: {
      de: 'Seit der Wartung fehlt einer von drei Nodes im Cluster.',
      en: 'One of three nodes has been missing since the maintenance window.',
    },
  },
  {
    id: 'service-down',
    causes: 3,
    title: { de: 'Ein Server ist nicht erreichbar', en: 'A server is unreachable' },
    teaser: {
      de: 'Der Bereitschaftsdienst wird geweckt. Jede Minute zählt, die Daten aber auch.',
      en: 'You are on call. Every minute counts, but so does the data.',
    },
  },
  {
    id: 'third-vote',
    causes: 4,
    title: { de: 'Die dritte Stimme fehlt', en: 'The third vote is missing' },
    teaser: {
      de: 'Alles läuft, doch der Cluster zählt nur zwei Stimmen.',
      en: 'Everything is running, but the cluster counts only two votes.',
    },
  },
  {
    id: 'reboot',
    causes: 3,
    title: { de: 'Ein Node hat von selbst neu gestartet', en: 'A node rebooted by itself' },
    teaser: {
      de: 'Niemand war angemeldet. Heute Nacht darf das nicht wieder passieren.',
      en: 'Nobody was logged in. It must not happen again tonight.',
    },
  },
  {
    id: 'join',
    causes: 2,
    title: { de: 'Ein Node kann nicht beitreten', en: 'A node cannot join' },
    teaser: {
      de: 'Der Cluster soll einen dritten Node bekommen, aber der Beitritt bricht ab.',
      en: 'The cluster is due to get a third node, but the join fails.',
    },
  },
  {
    id: 'migration',
    causes: 3,
    title: { de: 'Die Migration schlägt fehl', en: 'Migration fails' },
    teaser: {
      de: 'Gleich beginnt die Wartung, und eine VM will den Node nicht verlassen.',
      en: 'Maintenance is about to start, and one VM will not leave the node.',
    },
  },
  {
    id: 'replication',
    causes: 4,
    title: { de: 'Die Replikation schlägt fehl', en: 'Replication keeps failing' },
    teaser: {
      de: 'Die Fehlermails häufen sich, und das Replikat wird immer älter.',
      en: 'The error emails are piling up, and the replica is getting older.',
    },
  },
  {
    id: 'redundancy',
    causes: 5,
    title: { de: 'Ein Pool hat keine Redundanz', en: 'A pool has no redundancy' },
    teaser: {
      de: 'Noch merkt niemand etwas. Die nächste defekte Disk könnte das ändern.',
      en: 'Nobody has noticed yet. The next failed disk could change that.',
    },
  },
  {
    id: 'space',
    causes: 2,
    title: { de: 'Der Storage ist voll', en: 'The storage is full' },
    teaser: {
      de: 'Der Pool war doch groß genug. Wo ist der Platz geblieben?',
      en: 'The pool used to be big enough. Where did the space go?',
    },
  },
  {
    id: 'storage',
    causes: 3,
    title: { de: 'Ein Storage antwortet nicht', en: 'A storage is not responding' },
    teaser: {
      de: 'Nach Arbeiten am Server steht die VM. Ein Backup gibt es nicht.',
      en: 'The VM has been down since work on the server. There is no backup.',
    },
  },
] as const;

export type TicketId = (typeof ENTRIES)[number]['id'];

export const TICKETS: readonly TicketSummary[] = ENTRIES.map(({ causes, ...ticket }) => ({
  ...ticket,
  drills: Array.from({ length: causes }, (_, index) => `${ticket.id}-${index + 1}`),
}));
