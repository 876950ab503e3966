import { testByFollowing } from './follow-page.js'
import { tutorial } from './pages.js'

testByFollowing(tutorial)
