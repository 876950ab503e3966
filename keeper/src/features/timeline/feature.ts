import { services } from '@keeper/proto'
import type { Feature, Platform } from '../feature.js'
import { eventsService } from './events.js'
import { recorder } from './recorder.js'
import type { ProcessRefusal } from './refusals.js'
import { refusalNotes } from './refusals.js'

export interface TimelineFeature extends Feature {
  refused(fact: ProcessRefusal): void
}

export function timelineFeature(platform: Platform): TimelineFeature {
  const refusals = refusalNotes()
  return {
    services: [{ definition: services.control, handlers: (calls) => eventsService(platform, calls) }],
    controllers: [recorder(platform, platform.memberName), refusals],
    refused: (fact) => refusals.add(fact),
  }
}
