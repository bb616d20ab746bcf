/**
 * What the original talk says on its slides 5 to 14, by the slide that shows it. Of slides 9, 11 and 12, only the titles
 * are known, so their other entries are what the core course teaches there.
 */
export const TALK_POINTS = {
  'slide-5': {
    de: [
      'Live-Migration',
      'Voraussetzung für Hochverfügbarkeit',
      'Zentrale Verwaltungsoberfläche',
      'Globales Server-Management',
    ],
    en: [
      'Live migration',
      'Prerequisite for high availability',
      'Central management interface',
      'Global server management',
    ],
  },
  'slide-6': {
    de: [
      'MTBF',
      'MTTR',
      'Einfache Verfügbarkeit 99,5 % 43,8 h',
      'Erhöhte Verfügbarkeit 99,9 % 8,76 h',
      'Cluster-Verfügbarkeit 99,99 % 52,6 min',
      'Hochverfügbarkeit 99,999 % 5,26 min',
    ],
    en: [
      'MTBF',
      'MTTR',
      'Basic availability 99.5 % 43.8 h',
      'Increased availability 99.9 % 8.76 h',
      'Cluster availability 99.99 % 52.6 min',
      'High availability 99.999 % 5.26 min',
    ],
  },
  'slide-7': {
    de: [
      'Single Node',
      'ZFS Dual Node',
      'Ceph-Cluster',
      'SPoF Ja Nein Nein',
      'Redundanz Nur die Disks Ganze Hardware Alle Ebenen',
      'Wartung Mit Downtime Im Betrieb Im Betrieb',
      'Datenverlust Hohe Wahrscheinlichkeit',
      'Kein Datendelta',
      'Zielklasse Einfache Verfügbarkeit Cluster-Verfügbarkeit Hochverfügbarkeit',
      'Ceph verhindert den Datenverlust, aber nicht die Ausfallzeit',
    ],
    en: [
      'Single node',
      'ZFS dual node',
      'Ceph cluster',
      'SPoF Yes No No',
      'Redundancy Disks only All hardware All levels',
      'Maintenance With downtime While running While running',
      'Data loss High probability',
      'No data delta',
      'Target class Basic availability Cluster availability High availability',
      'Ceph prevents the data loss, but not the downtime',
    ],
  },
  'slide-8': {
    de: [
      'Silent Data Corruption',
      'Storage-Manager',
      'Storage-Hardware',
      'Datenkapazität',
      'RAID-5 Write Hole',
      'Viele Fehlerquellen',
    ],
    en: [
      'Silent data corruption',
      'Storage manager',
      'Storage hardware',
      'Data capacity',
      'RAID-5 write hole',
      'Many sources of error',
    ],
  },
  'slide-9': {
    de: ['ZFS', 'Copy-on-Write', 'Prüfsummen', 'Selbstheilung', 'Scrub'],
    en: ['ZFS', 'Copy-on-write', 'Checksums', 'Self-healing', 'Scrub'],
  },
  'slide-10': {
    de: ['Auslastung', 'Verkleinerung', 'Erweiterung um ganze vdevs'],
    en: ['Utilisation', 'Shrinking', 'Expansion by whole vdevs'],
  },
  'slide-11': {
    de: ['ZFS Dual Node', 'Pools', 'Replikation', 'QDevice'],
    en: ['ZFS dual node', 'Pools', 'Replication', 'QDevice'],
  },
  'slide-part-demo': {
    de: ['Live-Demo'],
    en: ['Live demo'],
  },
  'slide-13': {
    de: [
      'Constantin Gonzalez',
      'Aaron Toponce',
      'Dual Node ZFS Cluster',
      'Cluster Filesystem',
      'Cluster Manager',
    ],
    en: [
      'Constantin Gonzalez',
      'Aaron Toponce',
      'Dual-node ZFS cluster',
      'Cluster File System',
      'Cluster Manager',
    ],
  },
  'slide-14': {
    de: ['Hyperconverged', 'ZFS Dual Node', 'Ceph-Cluster', 'Ausfalltest'],
    en: ['Hyperconverged', 'ZFS dual node', 'Ceph cluster', 'Failure test'],
  },
};

/** What the full talk has on these slides, and the webinar only in their notes. */
export const ORIGINAL_POINTS = {
  'slide-6': { de: ['0,53 h', '0,88 h'], en: ['0.53 h', '0.88 h'] },
  'slide-7': {
    de: ['Ziele', 'Switch', 'asynchrone Spiegelung'],
    en: ['goals', 'switch', 'asynchronous mirroring'],
  },
  'slide-14': {
    de: [
      'Roundup',
      'Einführung in Ceph',
      'Vergleich von ZFS und Ceph',
      'Einrichtung',
      'Hochverfügbarkeit mit Ceph',
    ],
    en: ['Round-up', 'Introduction to Ceph', 'ZFS and Ceph compared', 'Setup', 'High availability with Ceph'],
  },
};

const letters = (text: string) => text.replace(/[\s\u00ad]/g, '').toLowerCase();

/** The points that a text makes. Spaces are ignored, because HTML has none between the cells of a table. */
export const pointsIn = (text: string, points: readonly string[]): string[] =>
  points.filter((point) => letters(text).includes(letters(point)));
