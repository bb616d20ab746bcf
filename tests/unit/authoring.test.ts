import { expect, test } from 'vitest';
import { exportedNames } from './support/exported-names.ts';

/** Add new names here. Never remove one that was released. */
const NAMES = `
  ACTIVE_ROUND_MS agreeingMonitors answersOn Architecture architectures arcLimitBytes areInOneCluster
  assignmentOf availabilityFromRepair availableBytes bytesSinceFirstSend canWidenRaidz cephIo CheckDefinition
  commonSnapshots compressRatio ComputedAnswer connectedLinks copiesOfWrites COURSE_NAMES damagedMembers
  damagedNames dataVdevs defineCheck diskBehind downtimeIn downtimeMs durationIn errorCounts exact
  ExerciseCode expectedReadErrors failedRuns FaultPreset fileBytes fileSize formatNumber fromAvailability
  guestNode hasDeviceVote hasFile hasMember hasPackage hasPool hasPveFile haveSameSnapshot haveSameVersion
  hostsWithDisks isCephHealthy isCutOff isInCluster isLrmActive isOff isPoolHealthy isQuorate isReadOnly
  isReplicated isRunning isStartedByHa isStorageActive isSynchronous isUp Lang lineCount linkAddresses
  localJobs lostDataMs lostFiles meanOutageMs measurePowerCut memberCount membersWithErrors missingMembers
  missingRecords NEARFULL neededCopies outageCount outageMs parallelUnavailability pastOutages periodHours
  poolStateOf prefersNode presetRun readErrorProbability readErrorsOf redundantUnavailability referencedBytes
  repairedBytes replicationIntervalS replicationTarget requiredMtbf requiredMttr reservedBytes reservedShare
  roundTripMs runningOsds runsOn secondsSinceSync seriesUnavailability snapshotBytes snapshotsOf
  survivesAnyDisk TERABYTE TimeUnit unavailabilityFromDowntime upToDecimals usedBytes Values valuesOf
  versionsOf volumeBlockBytes votes wantedCopies World yearHours
`;

test('the public interface exports exactly these values and types', () => {
  expect(exportedNames('src/authoring.ts').sort()).toEqual(NAMES.trim().split(/\s+/).sort());
});
