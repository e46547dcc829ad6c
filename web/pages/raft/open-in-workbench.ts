/** Opens ZooKeeper's side of a recording. Nothing is simulated before that. */
import { replacePageAddress } from '../../run/address-bar.ts';
import { notify } from '../../run/notify.ts';
import { replaceOpenRun } from '../../run/open-run.ts';
import { RAFT_TEXT } from '../../text/raft.ts';
import { runOf, type Recording } from './recording.ts';

/** `address` is the way back. */
export async function openInWorkbench(recording: Recording, runNumber: number, address: string): Promise<void> {
  replacePageAddress(address);
  const event = runOf(recording, runNumber).startEvent;
  const outcome = await replaceOpenRun({
    id: null,
    text: recording.scenario,
    seed: `${runNumber}`,
    event,
    clicks: [],
    plays: false,
  });
  if (outcome !== 'open') return;

  const { title, text, back } = RAFT_TEXT.opened;
  const link = { address, label: back };
  notify({ id: 'watched', of: 'run', kind: 'info', title, text, offers: [], link, isAbove: true });
}
