/** Identifies the file format of a recorded session. */
export const RECORDING_FORMAT = 'zablab session';

/** Whether the text begins like a recorded session. */
export function isRecordingFile(text: string): boolean {
  return text.startsWith(`{"format":"${RECORDING_FORMAT}"`);
}

/** A recording is read as one string, and V8's strings end at about 512 MB. */
export const RECORDING_BYTES_MAX = 400_000_000;
