topics: { location: app/backend }
