/** Matches the MDX tags of widgets that reveal a failover's downtime or data loss. */
export const SPOILERS =
  /<(?:BetResult|DemoFailover|ThreeWorlds|FailoverExplorer|FailoverTimeline|ReplicationExplorer|FailoverFigure|ArchitectureFigure)\b|view="(?:crash|failed-runs|budget)"/;
/** Matches prose that reveals a failover's downtime or data loss. */
export const FAILOVER_FIGURES =
  /\d\s(?:s|min|seconds|Sekunden)\b|(?:few|within) minutes (?:are lost|at)|back (?:with)?in|(?:wenigen|letzten) Minuten|keine Zeit\b|not (?:save you )?time\b/;
