/** Fetches the answer to a result card's "Why?". */
import { useEffect, useState } from 'react';
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import { sendQuery } from '../../run/connection.ts';
import type { ResultExplanation } from '../../worker/live/result-replays.ts';

/**
 * A running card is revised every second, which is too often to replay its faults each time. This changes only with its
 * substance.
 */
function stageOf({ faults, faultCount, repairs, impact, isRunning, end }: FaultResult): string {
  return JSON.stringify([
    faults[0].event,
    faultCount,
    repairs.at(-1)?.actions[0].event,
    impact.kind,
    isRunning,
    end.leader,
  ]);
}

/** Returns null without a result, and until the answer has arrived. */
export function useCauses(result: FaultResult | null): ResultExplanation | null {
  const stage = result === null ? '' : stageOf(result);
  const event = result?.event ?? 0;
  const [requested, setRequested] = useState({ stage, event });
  const [answer, setAnswer] = useState<ResultExplanation | null>(null);
  if (requested.stage !== stage || event < requested.event) setRequested({ stage, event });
  if (result === null && answer !== null) setAnswer(null);

  useEffect(() => {
    let isWanted = true;
    const ask = async (): Promise<void> => {
      const reply = await sendQuery('resultCauses', { event: requested.event });
      if (!isWanted || reply === undefined) return;
      if (reply === null) void ask();
      else setAnswer(reply);
    };
    if (requested.event > 0) void ask();
    return () => void (isWanted = false);
  }, [requested.event]);

  return answer;
}
