/** Widgets that show how long a failover takes or how much it loses. */
export const SPOILERS = /<(?:BetResult|ThreeWorlds|FailoverExplorer|FailoverTimeline|ReplicationExplorer)\b/;
export const FAILOVER_FIGURES =
  /\d\s(?:s|min|seconds|Sekunden)\b|(?:few|within) minutes (?:are lost|at)|back (?:with)?in|(?:wenigen|letzten) Minuten/;
